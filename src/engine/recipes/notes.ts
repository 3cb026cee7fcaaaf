/* Notes that the blocks of several topics share. */

export const POLLY_FEE =
  'Since 16 November 2026, Polly asks US$20 a month of companies that earn US$20,000 or more from a product that uses it. Its source licence is unchanged (Polly’s README).';
