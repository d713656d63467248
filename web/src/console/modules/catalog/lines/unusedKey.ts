import { keyOf } from '../api'
import { useWorkingDraft } from '../workingDraft'

// The key for a new line or carrier. One that was renamed keeps its first name as its id.
export async function unusedKey(collection: 'lines' | 'carriers', name: string): Promise<string> {
  const taken = new Set((await useWorkingDraft().all(collection)).flatMap((each) => [each.id, 'route' in each ? each.route : undefined]))
  let id = name.trim()
  for (let n = 2; taken.has(id); ++n) id = `${name.trim()}-${n}`
  return keyOf(id)
}
