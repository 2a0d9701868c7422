package dev.swarmsim.simulator.container.settings;

import java.util.Set;

/**
 * The programs of the images busybox and alpine, the only public ones whose programs are all known.
 */
final class BusyBoxPrograms {
  /**
   * The applets of BusyBox 1.37. The last two lines have Alpine's additions, and the tools that our
   * shell has in every image.
   */
  private static final Set<String> NAMES =
      Set.of(
"""
[ [[ acpid add-shell addgroup adduser adjtimex ar arch arp arping ascii ash awk base32
base64 basename bc beep blkdiscard blkid blockdev bootchartd brctl bunzip2 busybox bzcat
bzip2 cal cat chat chattr chgrp chmod chown chpasswd chpst chroot chrt chvt cksum clear
cmp comm conspy cp cpio crc32 crond crontab cryptpw cttyhack cut date dc dd deallocvt
delgroup deluser depmod devmem df dhcprelay diff dirname dmesg dnsd dnsdomainname
dos2unix dpkg dpkg-deb du dumpkmap dumpleases echo ed egrep eject env envdir envuidgid
ether-wake expand expr factor fakeidentd fallocate false fatattr fbset fbsplash fdflush
fdformat fdisk fgconsole fgrep find findfs flock fold free freeramdisk fsck fsck.minix
fsfreeze fstrim fsync ftpd ftpget ftpput fuser getfattr getopt getty grep groups gunzip
gzip halt hd hdparm head hexdump hexedit hostid hostname httpd hush hwclock i2cdetect
i2cdump i2cget i2cset i2ctransfer id ifconfig ifdown ifenslave ifplugd ifup inetd init
insmod install ionice iostat ip ipaddr ipcalc ipcrm ipcs iplink ipneigh iproute iprule
iptunnel kbd_mode kill killall killall5 klogd last less link linux32 linux64 linuxrc ln
loadfont loadkmap logger login logname logread losetup lpd lpq lpr ls lsattr lsmod lsof
lspci lsscsi lsusb lzcat lzma lzop makedevs makemime man md5sum mdev mesg microcom mim
mkdir mkdosfs mke2fs mkfifo mkfs.ext2 mkfs.minix mkfs.vfat mknod mkpasswd mkswap mktemp
modinfo modprobe more mount mountpoint mpstat mt mv nameif nanddump nandwrite nbd-client
nc netstat nice nl nmeter nohup nologin nproc nsenter nslookup ntpd od openvt partprobe
passwd paste patch pgrep pidof ping ping6 pipe_progress pivot_root pkill pmap popmaildir
poweroff powertop printenv printf ps pscan pstree pwd pwdx raidautorun rdate rdev
readahead readlink readprofile realpath reboot reformime remove-shell renice reset
resize resume rev rm rmdir rmmod route rpm rpm2cpio rtcwake run-init run-parts runlevel
runsv runsvdir rx script scriptreplay sed seedrng sendmail seq setarch setconsole
setfattr setfont setkeycodes setlogcons setpriv setserial setsid setuidgid sh sha1sum
sha256sum sha3sum sha512sum showkey shred shuf slattach sleep smemcap softlimit sort
split ssl_client start-stop-daemon stat strings stty su sulogin sum sv svc svlogd svok
swapoff swapon switch_root sync sysctl syslogd tac tail tar taskset tc tcpsvd tee telnet
telnetd test tftp tftpd time timeout top touch tr traceroute traceroute6 tree true
truncate ts tsort tty ttysize tunctl ubiattach ubidetach ubimkvol ubirename ubirmvol
ubirsvol ubiupdatevol udhcpc udhcpc6 udhcpd udpsvd uevent umount uname unexpand uniq
unix2dos unlink unlzma unshare unxz unzip uptime users usleep uudecode uuencode vconfig
vi vlock volname w wall watch watchdog wc wget which who whoami whois xargs xxd xz xzcat
yes zcat zcip
apk bbconfig getconf getent iconv inotifyd ldconfig ldd lzopcat rfkill scanelf unlzop
curl dig exit
"""
              .strip()
              .split("\\s+", -1));

  private BusyBoxPrograms() {}

  /** Returns whether no directory of the image has a program of that name. */
  static boolean lack(String name) {
    return !NAMES.contains(name);
  }
}
