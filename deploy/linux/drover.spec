# deploy/package stages the files, which are packed as they are.
%global __os_install_post %{nil}
%global _build_id_links none
%global _binary_payload w6.gzdio

Name: drover
Version: %{package_version}
Release: 1
Summary: High availability for the virtual machines of a cluster
License: Apache-2.0
AutoReqProv: no
Requires: glibc >= %{glibc}, libstdc++, zlib, iproute, /usr/bin/setpriv
Suggests: qemu-img, edk2-ovmf
Requires(post): /usr/sbin/useradd

%description
Drover live migrates virtual machines off drained hosts, and fails them over when a host fails.

%install
cp -a %{staged}/. %{buildroot}

%post -f %{_sourcedir}/postinst

%preun -f %{_sourcedir}/prerm

%files
%dir /etc/drover
/usr/bin/drover
/usr/bin/drover-update
/usr/lib/drover
/usr/lib/systemd/sleep.conf.d/*
/usr/lib/systemd/system/*
/usr/share/bash-completion/completions/drover
/usr/share/doc/drover
/usr/share/drover
/usr/share/man/man1/*
