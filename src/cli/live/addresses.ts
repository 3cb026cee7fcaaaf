import type { NetworkInterfaceInfo } from 'node:os';

/** Bridge and tunnel interfaces: their addresses look local, but no phone can reach them. */
const VIRTUAL_INTERFACE =
  /^(docker|br-|veth|virbr|vmnet|vboxnet|vEthernet|tun|tap|utun|wg|tailscale|zt|ham|llw|awdl|anpi|bridge|lo)/i;
const WIRELESS_INTERFACE = /^(wl|wi-?fi|ath)|^en0$/i;
/** Link-local addresses, which a computer assigns itself when DHCP fails. */
const LINK_LOCAL = /^169\.254\./;

const PRIVATE_RANGES: readonly (readonly [address: RegExp, score: number])[] = [
  [/^192\.168\./, 10],
  [/^10\./, 8],
  [/^172\.(1[6-9]|2\d|3[01])\./, 5],
];

/** This computer's IPv4 addresses, ordered by how likely a phone on the local network can reach them. */
export function rankAddresses(interfaces: { readonly [name: string]: readonly NetworkInterfaceInfo[] | undefined }) {
  return Object.entries(interfaces)
    .flatMap(([name, all = []]) => all.map((info) => ({ ...info, name })))
    .filter(({ family, internal, address }) => family === 'IPv4' && !internal && !LINK_LOCAL.test(address))
    .map(({ name, address }) => ({ address, score: scoreAddress(name, address) }))
    .sort((a, b) => b.score - a.score)
    .map(({ address }) => address);
}

function scoreAddress(name: string, address: string): number {
  const [, score = 0] = PRIVATE_RANGES.find(([pattern]) => pattern.test(address)) ?? [];
  return score + (WIRELESS_INTERFACE.test(name) ? 20 : 0) - (VIRTUAL_INTERFACE.test(name) ? 100 : 0);
}
