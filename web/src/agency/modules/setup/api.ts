import { draftsApi } from '@/console/modules/catalog/api'

export interface Company {
  name: string
  zone: string
}

// The name and the time zone are part of the catalog, so they take effect as a version of it.
export async function saveCompany(company: Company, comment: string): Promise<void> {
  const { id } = await draftsApi.create({ name: comment })
  try {
    const { etag, currency, url } = await draftsApi.entity(id, 'network')
    await draftsApi.put(id, 'network', undefined, { ...company, currency, url }, etag)
    await draftsApi.activate(id, await draftsApi.impact(id), { comment })
  } catch (error) {
    // The number of open drafts is limited, and no page here lists them.
    await draftsApi.get(id).then(draftsApi.remove).catch(() => undefined)
    throw error
  }
}
