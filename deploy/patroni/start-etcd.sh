#!/bin/sh
# Starts this container's member of the etcd cluster etcd1 to etcd3.
set -eu
name=$(hostname)
# etcd 3.4 starts on Arm only if this names the architecture.
if [ "$(uname -m)" = aarch64 ]; then export ETCD_UNSUPPORTED_ARCH=arm64; fi
exec etcd --name "$name" --data-dir /var/lib/etcd/data --logger zap --enable-v2 \
  --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls "http://$name:2379" \
  --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls "http://$name:2380" \
  --initial-cluster etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
