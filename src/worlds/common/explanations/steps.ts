/** The running totals of the producer and the album, which several worlds share. */
export const SHARED_COUNTERS = [
  'Created',
  'Confirmed',
  'Unconfirmed',
  'Given up',
  'Jobs done',
  'Duplicates',
  'Duplicates ignored',
];

/** These fields seed the network's random draws, and match a reply to its request. */
export const SHARED_BOOKKEEPING_FIELDS = ['key', 'about'];
