#!/usr/bin/env python3
"""Runs case scripts and writes transcript.jsonl and transcript.txt for each.

    rec.py CASE.sh... [--out DIR]                 each on a fresh lab; default: ../recordings beside the cases
    rec.py CASE.sh... --out DIR --kubeconfig FILE --control CMD

With --control, CMD stands in for lab.py: it is called with `up OPTIONS` (the `# lab:` line of the case; it must
return when a fresh cluster is reachable through FILE), `crash NODE`, `start NODE` and `down`.
"""
import argparse, json, os, re, shlex, subprocess, sys, tempfile, time
from pathlib import Path

HERE = Path(__file__).resolve().parent


def collect(raw, began, scrub):
    """The harness leaves N.head (time, kind, words), N.out, N.err and N.end (time, exit code) for each step."""
    read = lambda p: scrub(p.read_text(errors="replace")) if p.exists() else ""
    for seq in range(1, len(list(raw.glob("*.head"))) + 1):
        at, kind, *words = read(raw / f"{seq}.head").split("\0")[:-1]
        end, code = read(raw / f"{seq}.end").split("\0")[:2] if (raw / f"{seq}.end").exists() else (at, 0)
        cmd = words[0] if kind in ("note", "fault") else words[2] if words[:2] == ["bash", "-c"] else shlex.join(words)
        yield {"seq": seq, "kind": kind, "t": round(float(at) - began, 1), "dur": round(float(end) - float(at), 1),
               "cmd": cmd, "exit": int(code), "stdout": read(raw / f"{seq}.out"), "stderr": read(raw / f"{seq}.err")}


def text(step):
    if step["kind"] in ("note", "fault"):
        return f"## [{step['t']} s] {'FAULT ' * (step['kind'] == 'fault')}{step['cmd']}\n\n"
    if step["kind"] == "wait":
        return f"## [{step['t']} s] {'NOT within' if step['exit'] else 'after'} {step['dur']} s: {step['cmd']}\n\n"
    errors = "".join("! " + line + "\n" for line in step["stderr"].splitlines())
    out = step["stdout"] + "\n" * (step["stdout"][-1:] not in ("", "\n"))
    return f"$ {step['cmd']}   # {step['seq']}, at {step['t']} s, took {step['dur']} s, exit {step['exit']}\n{out}{errors}\n"


def record(case, out, control, kubeconfig):
    options = re.search(r"^# lab:(.*)", case.read_text(), re.M)[1].split()
    subprocess.run([*control, "up", *options], check=True)
    with tempfile.TemporaryDirectory() as tmp:
        work, raw, home = (Path(tmp, name) for name in ("work", "raw", "home"))
        for directory in (work, raw, home):
            directory.mkdir()
        env = {k: v for k, v in os.environ.items() if not k.lower().endswith("_proxy") and not k.startswith("KUBE")}
        env.update(HOME=str(home), TMPDIR=str(home), KUBECONFIG=kubeconfig, REC=str(raw), FAULT=" ".join(control), LC_ALL="C", TZ="UTC",
                   SIMULATED="yes" * (len(control) == 1))
        began = time.time()
        try:
            subprocess.run(["bash", "-c", '. "$0"; . "$1"', HERE / "harness.sh", case], cwd=work, env=env)
        finally:
            subprocess.run([*control, "down"])
        paths = {str(work): "WORK", str(home): "TMP", os.environ.get("LAB_DIR") or kubeconfig: "LAB"}
        steps = list(collect(raw, began, lambda s: re.sub("|".join(map(re.escape, paths)), lambda m: paths[m[0]], s)))
    out.mkdir(parents=True, exist_ok=True)
    (out / "transcript.jsonl").write_text("".join(json.dumps(step) + "\n" for step in steps))
    (out / "transcript.txt").write_text("".join(map(text, steps)))
    late = [s["seq"] for s in steps if s["kind"] == "wait" and s["exit"] or s["exit"] == 124]
    print(f"{case.stem}: {sum(s['kind'] in ('exact', 'rows', 'peek') for s in steps)} commands, {time.time() - began:.0f} s"
          + f", timed out: {late}" * bool(late), flush=True)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("cases", nargs="+", type=lambda p: Path(p).resolve())
    parser.add_argument("--out", type=Path)
    parser.add_argument("--kubeconfig", type=os.path.abspath)
    parser.add_argument("--control", type=os.path.abspath)
    a = parser.parse_args()
    if (a.control or a.kubeconfig) and not (a.control and a.kubeconfig and a.out):
        parser.error("--control, --kubeconfig and --out go together")
    if not a.control and "LAB_DIR" not in os.environ:
        parser.error("set LAB_DIR")
    for case in a.cases:
        record(case, (a.out or case.parent.parent / "recordings") / case.stem,
               [a.control] if a.control else [sys.executable, "-B", str(HERE / "lab.py")],
               a.kubeconfig or os.path.abspath(os.environ["LAB_DIR"] + "/kubeconfig"))
