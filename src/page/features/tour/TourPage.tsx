import type { ReactNode } from 'react';
import { tourLoaders } from '#worlds/registry/tourLoaders.ts';
import { TOURS } from '#worlds/registry/tours.ts';
import { Lazy, lazyModule } from '../../ui/index.ts';
import { TourPlayer } from './TourPlayer.tsx';

const TOUR_MODULES = TOURS.map((listing) => ({ listing, module: lazyModule(tourLoaders[listing.world]) }));

type Props = { readonly id: string; readonly siteMenu: ReactNode; readonly notFound: ReactNode };

/** `#/tour/NAME`. */
export default function TourPage({ id, siteMenu, notFound }: Props) {
  const found = TOUR_MODULES.find(({ listing }) => listing.name === id);
  if (found === undefined) return notFound;
  return (
    <Lazy key={id} name="the tour" module={found.module}>
      {({ tour }) => <TourPlayer tour={tour} listing={found.listing} siteMenu={siteMenu} />}
    </Lazy>
  );
}
