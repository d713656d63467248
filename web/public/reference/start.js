// Turns the plain API reference at /api into Swagger UI, with a search and the console's session.
// The build copies Swagger UI's own files into this folder.

const sessionKey = 'chepiao.session'

// The tag `staff` has most of the operations, so it is shown in parts, by path.
const staffAreas = [
  [/^\/api\/v1\/admin\/catalog/, 'catalog', 'Drafts, versions and settings'],
  [/^\/api\/v1\/admin\/(order|customer)/, 'orders', 'Orders and customers'],
  [/^\/api\/v1\/admin\/(counter|shifts|cash)/, 'counter', 'Counter sales and cash shifts'],
  [/^\/api\/v1\/admin\/(departure|formations|train|sales)/, 'departures', 'Departures, boarding and waiting rooms'],
  [/^\/api\/v1\/admin\/(report|dashboard|closed-days|payouts|balances|failed-payments)/, 'finance', 'Reports, accounts and payouts'],
  [/^\/api\/v1\/admin\/agency/, 'agencies', 'Agencies, their terminals and their money'],
]

function groupOperations(spec) {
  for (const [path, methods] of Object.entries(spec.paths)) {
    const area = staffAreas.find(([pattern]) => pattern.test(path))?.[1]
    for (const operation of Object.values(methods)) if (area && operation.tags[0] === 'staff') operation.tags = [`staff: ${area}`]
  }
  const parts = staffAreas.map(([, area, description]) => ({ name: `staff: ${area}`, description }))
  spec.tags.splice(spec.tags.findIndex(({ name }) => name === 'staff'), 0, ...parts)
}

// Swagger UI's own filter looks only at tags. This one keeps the operations that have every word.
function opsFilter(tags, phrase) {
  const words = phrase.normalize('NFKC').toLowerCase().split(/\s+/)
  const matches = (name) => (entry) => {
    const texts = [name, entry.get('method'), entry.get('path'), ...['operationId', 'summary', 'description'].map((key) => entry.getIn(['operation', key]))]
    return words.every((word) => texts.join(' ').toLowerCase().includes(word))
  }
  return tags.map((tag, name) => tag.update('operations', (all) => all.filter(matches(name)))).filter((tag) => tag.get('operations').size > 0)
}

function storedSession() {
  try {
    return JSON.parse(localStorage.getItem(sessionKey)) ?? undefined
  } catch {
    return undefined
  }
}

// Renews it as src/stores/session.ts does, which takes over whatever is stored.
async function sessionToken() {
  const session = storedSession()
  if (!session?.refreshToken || Date.parse(session.expiresAt) - 5000 > Date.now()) return session?.token
  const response = await fetch('/api/v1/sessions/refresh', {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ refresh_token: session.refreshToken }),
  })
  if (!response.ok) return undefined
  const { token, refresh_token: refreshToken, expires_at: expiresAt } = await response.json()
  localStorage.setItem(sessionKey, JSON.stringify({ username: session.username, token, refreshToken, expiresAt }))
  return token
}

async function withSession(request) {
  const url = new URL(request.url, location.href)
  const isWanted = document.getElementById('use-session').checked && url.origin === location.origin && url.pathname.startsWith('/api/v1/')
  const token = isWanted && !request.headers.Authorization && !request.headers.authorization && (await sessionToken())
  return token ? { ...request, headers: { ...request.headers, Authorization: `Bearer ${token}` } } : request
}

function showSession() {
  const username = storedSession()?.username
  document.getElementById('session').hidden = username === undefined
  document.getElementById('username').textContent = username ?? ''
}

// Swagger UI leaves these without a name, or out of the keyboard's reach.
function completeAccessibility(root) {
  for (const example of root.querySelectorAll('pre.microlight:not([tabindex])')) example.tabIndex = 0
  for (const field of root.querySelectorAll(':is(textarea, .parameters select):not([aria-label])')) {
    field.setAttribute('aria-label', field.closest('[data-param-name]')?.dataset.paramName ?? 'Request body')
  }
}

async function start() {
  const spec = await (await fetch('/openapi.json')).json()
  groupOperations(spec)
  const theme = localStorage.getItem('chepiao.theme')
  document.documentElement.classList.toggle('dark-mode', theme === 'dark' || (theme !== 'light' && matchMedia('(prefers-color-scheme: dark)').matches))

  const ui = window.SwaggerUIBundle({
    spec,
    dom_id: '#interactive',
    plugins: [() => ({ fn: { opsFilter }, components: { FilterContainer: () => null, ServersContainer: () => null } })],
    filter: true,
    tryItOutEnabled: true,
    defaultModelsExpandDepth: -1,
    displayRequestDuration: true,
    // Its default sends the document's address to swagger.io.
    validatorUrl: null,
    requestInterceptor: withSession,
    // So that the session's token is not printed in the curl command.
    showMutatedRequest: false,
  })

  const root = document.getElementById('interactive')
  new MutationObserver(() => completeAccessibility(root)).observe(root, { childList: true, subtree: true })

  const search = document.getElementById('search')
  const applySearch = () => ui.layoutActions.updateFilter(search.value.trim() || true)
  search.addEventListener('input', applySearch)
  // The plain page has an anchor for each operation, and links to them keep working.
  if (Object.values(spec.paths).flatMap(Object.values).some(({ operationId }) => `#${operationId}` === location.hash)) search.value = location.hash.slice(1)
  applySearch()

  showSession()
  addEventListener('storage', showSession)
  document.getElementById('plain').remove()
  document.getElementById('tools').hidden = false
}

await start()
