/** FNV-1a of the UTF-8 bytes. It detects damage, and does not prevent forgery. */
export const checksum = (data: string | Uint8Array): number =>
  (typeof data === "string" ? new TextEncoder().encode(data) : data).reduce(
    (sum, byte) => Math.imul(sum ^ byte, 0x01000193),
    0x811c9dc5,
  ) >>> 0;
