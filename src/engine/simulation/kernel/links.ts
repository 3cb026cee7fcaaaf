import { sample } from './distributions.ts';
import type { RandomStreams, Stream } from './streams.ts';
import type { Address, KernelWorld, LinkConditions, Micros, Parameters } from './types.ts';

/** Cached data about the directed link between two addresses. */
export type Link = {
  readonly from: Address;
  readonly to: Address;
  /** The link's base conditions under `parameters`. */
  conditions: LinkConditions;
  parameters: Parameters;
  /** The fixed latency, if the link needs no draws: no loss, no duplication and a constant latency. */
  fixedDelayMicros: Micros | undefined;
  /** No loss and no duplication, so at most the latency is drawn. */
  isReliable: boolean;
  /** Random streams by message kind. */
  readonly streams: Map<string, Stream>;
  /** A one-entry cache in front of `streams`. */
  lastKind: string;
  lastStream: Stream | undefined;
};

/** A process that caches its outgoing links. */
type Sender = { readonly address: Address; links: Map<Address, Link> | undefined };

/** Memoises each link's conditions and random streams. */
export class LinkCache {
  private readonly bySender = new Map<Address, Map<Address, Link>>();

  constructor(
    private readonly world: KernelWorld,
    private readonly streams: RandomStreams,
  ) {}

  between(sender: Sender, to: Address, parameters: Parameters): Link {
    const from = sender.address;
    sender.links ??= this.getOutgoingLinks(from);
    const cached = sender.links.get(to);
    if (cached !== undefined && cached.parameters === parameters) return cached;
    const conditions = this.world.link(from, to, parameters);
    const { lossProbability, duplicationProbability, latency } = conditions;
    const isReliable = !(lossProbability > 0) && !(duplicationProbability > 0);
    const fixedDelayMicros = isReliable && latency.kind === 'constant' ? sample(latency, () => 0) : undefined;
    if (cached !== undefined) {
      Object.assign(cached, { conditions, parameters, fixedDelayMicros, isReliable });
      return cached;
    }
    const link: Link = {
      from,
      to,
      conditions,
      parameters,
      fixedDelayMicros,
      isReliable,
      streams: new Map(),
      lastKind: '',
      lastStream: undefined,
    };
    sender.links.set(to, link);
    return link;
  }

  /** The random stream for messages of one kind on a link. */
  getStream(link: Link, kind: string): Stream {
    if (link.lastKind === kind && link.lastStream !== undefined) return link.lastStream;
    let stream = link.streams.get(kind);
    if (stream === undefined) {
      stream = this.streams.named(`link:${link.from}>${link.to}:${kind}`);
      link.streams.set(kind, stream);
    }
    link.lastKind = kind;
    link.lastStream = stream;
    return stream;
  }

  private getOutgoingLinks(address: Address): Map<Address, Link> {
    const links = this.bySender.get(address) ?? new Map<Address, Link>();
    this.bySender.set(address, links);
    return links;
  }
}
