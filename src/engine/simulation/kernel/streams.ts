import { hashSubject, type SubjectHash } from './random.ts';

/** A named random stream. `drawn` is the counter of its next draw. */
export type Stream = { readonly name: string; readonly hash: SubjectHash; drawn: number };

/** A snapshot of each stream's counter. Snapshots share `names` until a stream is added. */
export type StreamCounts = { readonly names: readonly string[]; readonly drawn: readonly number[] };

/** A run's random streams. Each object lives as long as the run, so callers may cache it. */
export class RandomStreams {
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

  /** The counts may come from another simulation, which created its streams in a different order. */
  restore({ names, drawn }: StreamCounts): void {
    for (const stream of this.all) stream.drawn = 0;
    names.forEach((name, index) => {
      this.named(name).drawn = drawn[index]!;
    });
  }
}
