/**
 * Soft and hard limit that containers inherit from containerd; systemd's default soft limit is 1024. Not `infinity`: that can mean a billion, and
 * some servers allocate memory for every possible descriptor.
 */
export const containerOpenFiles = 1_048_576;

export const openFilesDropIn = '/etc/systemd/system/containerd.service.d/zz-slipway.conf';
