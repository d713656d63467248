import { useCatalogLoad, useWorkingDraft } from '../workingDraft'

// The name of a line of the working draft, or its id until that is known.
export function useLineName(): (id: string) => string {
  const draft = useWorkingDraft()
  const lines = useCatalogLoad((signal) => draft.all('lines', {}, signal))
  return (id) => lines.data?.find((line) => line.id === id)?.name ?? id
}
