export { DareCard, DareDots } from './DareCard.tsx';
export { DareHost } from './DareHost.tsx';
export { DareLine, DareStatus } from './DareLine.tsx';
export { ReceivedRunBanner } from './WhatHappened.tsx';
