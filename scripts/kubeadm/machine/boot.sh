# Process 1 of a machine: boot.sh NAME ADDRESS. The working directory is the machine's disk.
set -eu
[ $$ = 1 ] || { echo "only kubeadm_lab.py may run this" >&2; exit 1; }
hostname "$1"

# Whatever the machine writes goes to its own disk.
mount -t tmpfs none /run
for d in etc usr opt; do
  mkdir -p $d work/$d
  mount -t overlay overlay -o "lowerdir=/$d,upperdir=$PWD/$d,workdir=$PWD/work/$d" /$d
done
mkdir -p var/{lib,log,tmp} root tmp /run/images
ln -sfn /run var/run
mount --bind ../bin /usr/local/bin
mount --bind ../images /run/images
for d in var root tmp; do mount --no-canonicalize --bind $d /$d; done
cd /

# The machine sees only its own network devices and cgroups.
umount -Rl /sys
mount -t sysfs -o ro none /sys
mount -t tmpfs none /sys/fs/cgroup
mapfile -t kinds < <(cut -d: -f2 /proc/self/cgroup | grep .)
for kind in "${kinds[@]}"; do
  mkdir "/sys/fs/cgroup/${kind#name=}"
  mount -t cgroup -o "$kind" cgroup "/sys/fs/cgroup/${kind#name=}"
done

# The kubelet would change these for the whole host, so it finds plain files with the values that it wants.
for s in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
    kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000 \
    "kernel/random/boot_id=$(cat /proc/sys/kernel/random/uuid)"; do
  f=$(mktemp -p /run); echo "${s#*=}" > "$f"; mount --bind "$f" "/proc/sys/${s%=*}"
done
echo 1 > /proc/sys/net/ipv4/ip_forward  # This one belongs to the network namespace.
mount --make-rshared /

if [ ! -e /var/lib/installed ]; then
  rm -rf /etc/{kubernetes,cni,containerd,hosts,resolv.conf,machine-id}
  mkdir -p /etc/{kubernetes/manifests,cni/net.d,containerd}
  # No name leads outside. The ones that kubeadm and containerd know by heart lead to loopback.
  printf '127.0.0.1 localhost dl.k8s.io registry.k8s.io registry-1.docker.io\n%s %s\n' "$2" "$1" > /etc/hosts
  echo nameserver 127.0.0.1 > /etc/resolv.conf
  tr -d - < /proc/sys/kernel/random/uuid > /etc/machine-id
  IFS=. read -r _ _ role number <<< "$2"
  cat > /etc/cni/net.d/lab.conflist <<END
{"cniVersion": "0.3.1", "name": "lab",
 "plugins": [{"type": "ptp", "ipam": {"type": "host-local", "subnet": "10.244.$((role * 10 + number)).0/24"}}]}
END
  cat > /etc/containerd/config.toml <<END
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "registry.k8s.io/pause:3.10.1"
restrict_oom_score_adj = true
disable_apparmor = true
cni = {bin_dir = "/usr/lib/cni"}
END
fi

until ip route 2> /dev/null | grep -q default; do sleep 0.1; done
containerd >> /var/log/containerd.log 2>&1 &
until [ -S /run/containerd/containerd.sock ]; do sleep 0.1; done
if [ ! -e /var/lib/installed ]; then
  for f in /run/images/*; do [[ $1 = w* && $f = */cp-* ]] || ctr -n k8s.io images import "$f"; done
  touch /var/lib/installed
fi
systemctl start kubelet
touch /run/lab-booted
exec tini sleep infinity
