import { createIcon } from '../../ui/createIcon.tsx';

/* Separate from the other icons, to keep them out of the front page's chunk. */

export const BookIcon = createIcon(
  <path d="M10 5.4C8.4 4 6 3.6 3 3.8v11.4c3-.2 5.4.2 7 1.6 1.6-1.4 4-1.8 7-1.6V3.8c-3-.2-5.4.2-7 1.6Zm0 0v11.4" />,
);
export const SlidersIcon = createIcon(
  <>
    <path d="M3 6.4h3.4M10.4 6.4H17M3 13.6h6.6M13.6 13.6H17" />
    <circle cx="8.4" cy="6.4" r="2" />
    <circle cx="11.6" cy="13.6" r="2" />
  </>,
);
export const ListIcon = createIcon(<path d="M7.4 5H17M7.4 10H17M7.4 15H17M3.4 5h.6M3.4 10h.6M3.4 15h.6" />);
export const ChartIcon = createIcon(<path d="M3.4 3.4v13.2h13.2M6 12.4l3.4-4.2 2.8 2.4L16.4 5" />);
export const StackIcon = createIcon(<path d="m10 3 7 3.6-7 3.6-7-3.6ZM3 10l7 3.6 7-3.6M3 13.4 10 17l7-3.6" />);
