// Small pages behind the header's links. They load together.
export { ImportPage } from './ImportPage.tsx';
export { ProgramsPage } from './ProgramsPage.tsx';
export { ScenariosPage } from './ScenariosPage.tsx';
export { TrainersPage } from './TrainersPage.tsx';
export { WorkshopAddressPage } from './WorkshopAddressPage.tsx';
export { WorkshopsPage } from './WorkshopsPage.tsx';
