import { createIcon, solid } from './createIcon.tsx';

/* Icons that only lazy chunks use, kept separate so that they stay out of the initial load. */

export const CrownIcon = /* @__PURE__ */ createIcon(<path d="M3 6.2 6.4 9 10 4l3.6 5L17 6.2 15.6 15H4.4Z" />);
/** Pauses a process, as opposed to the playback. */
export const PauseProcessIcon = /* @__PURE__ */ createIcon(
  <>
    <rect x="2.8" y="2.8" width="14.4" height="14.4" rx="3" />
    <path d="M8 7v6M12 7v6" strokeWidth="2" />
  </>,
);
/** Restarts a process from its disk. */
export const RestartProcessIcon = /* @__PURE__ */ createIcon(
  <>
    <rect x="2.8" y="2.8" width="14.4" height="14.4" rx="3" />
    <path d="M10 6v4.4M7.4 7.6a3.8 3.8 0 1 0 5.2 0" />
  </>,
);
export const SlowIcon = /* @__PURE__ */ createIcon(
  <>
    <path d="M3.4 14.6a7.2 7.2 0 1 1 13.2 0" />
    <path d="m10 11.8-4-2.4" />
    <circle cx="10" cy="11.8" r="1" {...solid} />
  </>,
);
export const InfoIcon = /* @__PURE__ */ createIcon(
  <>
    <circle cx="10" cy="10" r="7.2" />
    <path d="M10 9.2v4.4M10 6.4v.1" strokeWidth="1.8" />
  </>,
);
export const ChevronLeftIcon = /* @__PURE__ */ createIcon(<path d="M12.4 4.6 7 10l5.4 5.4" />);
export const ChevronDownIcon = /* @__PURE__ */ createIcon(<path d="m4.6 7.6 5.4 5.4 5.4-5.4" />);
export const DownloadIcon = /* @__PURE__ */ createIcon(<path d="M10 3v9.4M6.4 9l3.6 3.6L13.6 9M3.6 16.6h12.8" />);
export const OpenIcon = /* @__PURE__ */ createIcon(
  <path d="M2.8 15.4V5A1.2 1.2 0 0 1 4 3.8h3.6l1.8 2h6A1.2 1.2 0 0 1 16.6 7v1.2M2.8 15.8l2.4-7h12.6l-2.4 7Z" />,
);
export const PlusIcon = /* @__PURE__ */ createIcon(<path d="M10 4v12M4 10h12" />);
export const MinusIcon = /* @__PURE__ */ createIcon(<path d="M4 10h12" />);
export const TrashIcon = /* @__PURE__ */ createIcon(
  <path d="M3.6 5.6h12.8M8 5.4V3.6h4v1.8M5.2 5.8l.7 10.6h8.2l.7-10.6M8.4 8.8v4.8M11.6 8.8v4.8" />,
);
export const ScissorsIcon = /* @__PURE__ */ createIcon(
  <>
    <circle cx="5.2" cy="5.6" r="2.2" />
    <circle cx="5.2" cy="14.4" r="2.2" />
    <path d="M7 7l9.6 7.4M7 13l9.6-7.4" />
  </>,
);
