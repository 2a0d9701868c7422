"""BusyBox stand-ins for real images, with their names, ports, volumes and exit codes after SIGTERM."""
import hashlib
import io
import json
import shutil
import subprocess
import tarfile
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Image:
    tags: tuple[str, str]  # The deployed one, and a compatible later one.
    port: int
    volumes: tuple[str, ...] = ()
    exit_code: int = 0


IMAGES = {
    "postgres": Image(("16", "16.4"), 5432, ("/var/lib/postgresql/data",)),
    "mysql": Image(("8", "8.4"), 3306, ("/var/lib/mysql",)),
    "mariadb": Image(("11", "11.4"), 3306, ("/var/lib/mysql",)),
    "mongo": Image(("7", "7.0.14"), 27017, ("/data/db", "/data/configdb")),
    "redis": Image(("7", "7.4"), 6379, ("/data",)),
    "memcached": Image(("1.6", "1.6.31"), 11211),
    "nginx": Image(("1.27", "1.27.2"), 80),
    "traefik": Image(("v3.1", "v3.1.4"), 80),
    "ghost": Image(("5", "5.96"), 2368, ("/var/lib/ghost/content",)),
    "acme/storefront": Image(("1.4", "1.5"), 3000),
    "acme/orders": Image(("2.0", "2.1"), 8080, exit_code=143),
    "acme/ledger": Image(("3", "3.1"), 7000),
    "mailer": Image(("1", "2"), 9100),
}
# It responds with its host name, which is the start of the container's id.
PROGRAM = b"""#!/bin/sh
trap "exit $2" TERM
hostname > /dev/shm/index.html
httpd -f -p "$1" -h /dev/shm &
wait
"""
HEALTH_COMMANDS = ("pg_isready", "mysqladmin", "healthcheck.sh", "mongosh", "redis-cli", "traefik")


def tar(entries: dict[str, bytes | str]) -> bytes:
    """Bytes are an executable file, and a string is the target of a link."""
    result = io.BytesIO()
    with tarfile.open(fileobj=result, mode="w") as out:
        for name, content in entries.items():
            entry = tarfile.TarInfo(name)
            if isinstance(content, str):
                entry.type, entry.linkname, content = tarfile.SYMTYPE, content, b""
            entry.size, entry.mode = len(content), 0o755
            out.addfile(entry, io.BytesIO(content))
    return result.getvalue()


def archive(without: list[str]) -> bytes:
    """Returns the images for docker load. They share one layer, so this costs as much as one docker import."""
    applets = subprocess.run(["busybox", "--list"], capture_output=True, text=True, check=True).stdout.split()
    layer = tar({**{f"bin/{name}": "busybox" for name in applets}, **{f"bin/{name}": b"#!/bin/sh\n" for name in HEALTH_COMMANDS},
                 "bin/busybox": Path(str(shutil.which("busybox"))).read_bytes(), "bin/program": PROGRAM})
    entries: dict[str, bytes | str] = {"layer.tar": layer}
    root, manifest = {"type": "layers", "diff_ids": ["sha256:" + hashlib.sha256(layer).hexdigest()]}, []
    for at, (name, image) in enumerate(IMAGES.items()):
        config = {"Entrypoint": ["/bin/program", str(image.port), str(image.exit_code)], "Volumes": {path: {} for path in image.volumes}}
        if name not in without:
            entries[f"{at}.json"] = json.dumps({"os": "linux", "config": config, "rootfs": root}).encode()
            manifest.append({"Config": f"{at}.json", "RepoTags": [f"{name}:{tag}" for tag in image.tags], "Layers": ["layer.tar"]})
    return tar(entries | {"manifest.json": json.dumps(manifest).encode()})
