import { hashSubject, type SubjectHash } from './random.ts';

/** Where draws come from. `drawn` is the number of its next draw. */
export type Stream = { readonly name: string; readonly hash: SubjectHash; drawn: number };

/** How far each stream had come at one instant. Snapshots share the names until a stream is added. */
export type StreamCounts = { readonly names: readonly string[]; readonly drawn: readonly number[] };

/** The streams of a run. Each is one object for the run's whole life, so a caller that draws often can keep it. */
export class Streams {
  private readonly byName = new Map<string, Stream>();
  private readonly all: Stream[] = [];
  private names: readonly string[] = [];

  named(name: string): Stream {
    let stream = this.byName.get(name);
    if (stream === undefined) {
      stream = { name, hash: hashSubject(name), drawn: 0 };
      this.byName.set(name, stream);
      this.all.push(stream);
    }
    return stream;
  }

  copy(): StreamCounts {
    if (this.names.length < this.all.length) this.names = this.all.map(({ name }) => name);
    return { names: this.names, drawn: this.all.map(({ drawn }) => drawn) };
  }

  /** The counts may be those of another simulation, which met its streams in another order. */
  restore({ names, drawn }: StreamCounts): void {
    for (const stream of this.all) stream.drawn = 0;
    names.forEach((name, place) => {
      this.named(name).drawn = drawn[place]!;
    });
  }
}
