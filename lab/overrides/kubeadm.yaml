# Only for lab hosts, which are containers; a real host must not get any of this.
# kubelet refuses cgroup v1 unless told, and kubeadm's SystemVerification reports it (and nothing else here).
# The patches (parts/host.sh) save processor time, which all hosts share.
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
nodeRegistration: {ignorePreflightErrors: [SystemVerification]}
patches: {directory: /etc/lab/patches}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
nodeRegistration: {ignorePreflightErrors: [SystemVerification]}
patches: {directory: /etc/lab/patches}
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
failCgroupV1: false
# Hosts see the machine's disk, whose use is none of theirs: beyond kubelet's usual 85 % it would evict every pod and delete images.
evictionHard: {memory.available: 100Mi, nodefs.available: 1Gi, imagefs.available: 1Gi}
imageGCHighThresholdPercent: 100
---
# nf_conntrack_max is read-only outside the first network namespace, and kube-proxy exits when it cannot set it
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
conntrack: {maxPerCore: 0, min: 0}
