// Steps on the report pages that other stories use too.

// The totals of the sales report of the last 30 days: {tickets: '2', revenue: '¥120', ...}, as they are shown.
export async function readSalesTotals(person) {
  await person.goto('/reports/sales')
  await person.page.locator('[data-total=revenue]').waitFor()
  const tiles = await person.page.locator('[data-total]').evaluateAll((all) => all.map((tile) => [tile.dataset.total, tile.children[1].textContent]))
  return Object.fromEntries(tiles)
}

// The text of each cell of a report's table, row by row. The report must have rows.
export async function readReportRows(person, path) {
  if (path) await person.goto(path)
  await person.loaded()
  const rows = person.page.locator('main tbody tr')
  await rows.first().waitFor()
  return rows.evaluateAll((all) => all.map((row) => [...row.cells].map((cell) => cell.textContent.trim())))
}
