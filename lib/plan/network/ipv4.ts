import ipaddr from 'ipaddr.js';

/**
 * Parses an IPv4 address into an unsigned 32-bit integer, or returns null. Rejects leading zeros, which some programs
 * interpret as octal.
 */
export function parseIpv4(text: string): number | null {
  // ipaddr.js rejects text by throwing internally, which is slow for the empty fields and DNS names of a large plan.
  if (!looksNumeric(text) || !ipaddr.IPv4.isValidFourPartDecimal(text)) return null;
  return ipaddr.IPv4.parse(text).octets.reduce((value, octet) => value * 256 + octet, 0);
}

export function formatIpv4(value: number): string {
  return [24, 16, 8, 0].map((shift) => Math.floor(value / 2 ** shift) % 256).join('.');
}

/** Whether the text has only digits and dots. Prevents treating a mistyped IPv4 address as a DNS name. */
export function looksNumeric(text: string): boolean {
  return /^[\d.]+$/.test(text);
}

/** Excludes 0.0.0.0/8, loopback, multicast and higher addresses (RFC 6890). */
export function isHostAddress(value: number): boolean {
  const first = Math.floor(value / 2 ** 24);
  return first !== 0 && first !== 127 && first < 224;
}

/** Accepts an address with or without brackets. */
export function isIpv6(text: string): boolean {
  return ipaddr.IPv6.isValid(text.replace(/^\[(.*)\]$/, '$1'));
}

/** Whether an IPv4 or IPv6 address in a hosts file is special, such as loopback, multicast or unspecified. */
export function isSpecialAddress(text: string): boolean {
  const value = parseIpv4(text);
  if (value !== null) return !isHostAddress(value);
  if (!ipaddr.IPv6.isValid(text)) return false;
  const address = ipaddr.IPv6.parse(text);
  // Debian's /etc/hosts lists fe00::0 as "ip6-localnet".
  return ['loopback', 'unspecified', 'multicast', 'linkLocal'].includes(address.range()) || address.parts[0] === 0xfe00;
}

/** Whether the address is outside the private, shared, local and documentation ranges (RFC 6890). */
export function isPublicAddress(value: number): boolean {
  return ipaddr.IPv4.parse(formatIpv4(value)).range() === 'unicast';
}
