/** `line` is where the row begins in the file. */
export type Row = { readonly line: number; readonly cells: readonly string[] };

/**
 * Rows that compute their cells on demand, because a million rows of stored cells would take several times the file's
 * size. The cells of the latest row are cached.
 */
export class LazyRows implements Iterable<Row> {
  private cachedIndex = -1;
  private cachedCells: readonly string[] = [];

  constructor(
    readonly lines: readonly number[],
    private readonly readCells: (index: number) => readonly string[],
  ) {}

  get length(): number {
    return this.lines.length;
  }

  getCells(index: number): readonly string[] {
    if (index !== this.cachedIndex) {
      this.cachedCells = this.readCells(index);
      this.cachedIndex = index;
    }
    return this.cachedCells;
  }

  some(matches: (row: Row) => boolean): boolean {
    for (const row of this) if (matches(row)) return true;
    return false;
  }

  *[Symbol.iterator](): Iterator<Row> {
    for (let index = 0; index < this.length; index++) yield new LazyRow(this, index);
  }
}

class LazyRow implements Row {
  constructor(
    private readonly rows: LazyRows,
    private readonly index: number,
  ) {}

  get line(): number {
    return this.rows.lines[this.index]!;
  }

  get cells(): readonly string[] {
    return this.rows.getCells(this.index);
  }
}
