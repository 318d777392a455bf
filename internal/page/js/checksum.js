/**
 * Returns the CRC-32 of a text, as pagedata.Checksum does in Go.
 * @param {string} text
 */
export function checksum(text) {
  const polynomial = 0xedb88320;
  let sum = ~0;
  for (const byte of new TextEncoder().encode(text)) {
    sum ^= byte;
    for (let bit = 0; bit < 8; bit++) sum = (sum >>> 1) ^ (sum & 1 ? polynomial : 0);
  }
  return (~sum >>> 0).toString(16);
}
