import { useCatalogLoad, useWorkingDraft } from '../../catalog/workingDraft'

// All that the products page shows, with the products in the shop's order.
export function useProductsLoad() {
  const draft = useWorkingDraft()
  return useCatalogLoad(async (signal) => {
    const [products, order, discounts, ruleSets, areas] = await Promise.all([
      draft.all('products', {}, signal),
      draft.get('product-order', undefined, signal),
      draft.get('order-discounts', undefined, signal),
      draft.all('rule-sets', {}, signal),
      draft.all('areas', {}, signal),
    ])
    products.sort((a, b) => order.codes.indexOf(a.key) - order.codes.indexOf(b.key))
    return { products, order, discounts, ruleSets, areas: areas.map(({ name = '' }) => name) }
  })
}

export type ProductsData = NonNullable<ReturnType<typeof useProductsLoad>['data']>
