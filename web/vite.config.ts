import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import tailwindcss from '@tailwindcss/vite'
import vue from '@vitejs/plugin-vue'
import type { Plugin } from 'vite'
import { defineConfig } from 'vitest/config'
import { firstPage } from './firstPage.plugin.ts'
import { shopFiles } from './shopFiles.plugin.ts'

const backend = process.env.CHEPIAO_URL ?? 'http://127.0.0.1:8080'

// The development server picks the entry page by path, as the program does.
const consoleEntry: Plugin = {
  name: 'console-entry',
  configureServer(server) {
    server.middlewares.use((request, _response, next) => {
      const entry = /^\/(console|agency)(\/[^.?]*)?(\?|$)/.exec(request.url ?? '')?.[1]
      if (entry) request.url = `/${entry}.html`
      // Vite would answer the shop's route /watch with watch.html, the console of `chepiao watch`.
      else if (/^\/watch(\?|$)/.test(request.url ?? '')) request.url = '/index.html'
      next()
    })
  },
}

// Swagger UI for the API reference is copied as it is, since bundling it would slow the build down.
const swaggerFiles = ['swagger-ui-bundle.js', 'swagger-ui.css', 'swagger-ui-bundle.js.LICENSE.txt', 'LICENSE', 'NOTICE']
const swaggerFile = (name: string) => readFileSync(new URL(`node_modules/swagger-ui-dist/${name}`, import.meta.url))
const apiReference: Plugin = {
  name: 'api-reference',
  generateBundle() {
    for (const name of swaggerFiles) this.emitFile({ type: 'asset', fileName: `reference/${name}`, source: swaggerFile(name) })
  },
  configureServer(server) {
    server.middlewares.use((request, response, next) => {
      const name = swaggerFiles.find((each) => request.url === `/reference/${each}`)
      if (name) response.setHeader('content-type', name.endsWith('.css') ? 'text/css' : 'text/javascript').end(swaggerFile(name))
      else next()
    })
  },
}

export default defineConfig({
  plugins: [vue(), tailwindcss(), consoleEntry, apiReference, firstPage, shopFiles],
  resolve: { alias: { '@': fileURLToPath(new URL('./src', import.meta.url)) } },
  define: {
    __VUE_OPTIONS_API__: false,
    __VUE_I18N_LEGACY_API__: false,
    __VUE_I18N_FULL_INSTALL__: false,
    __INTLIFY_PROD_DEVTOOLS__: false,
  },
  // Nothing is inlined: the program serves the application with `default-src 'self'`.
  build: {
    assetsInlineLimit: 0,
    target: 'es2022',
    reportCompressedSize: false,
    // The charts are one chunk, which only pages with a chart load.
    chunkSizeWarningLimit: 800,
    // `chepiao watch` reads from it which files its entry needs.
    manifest: 'vite-manifest.json',
    rolldownOptions: { input: ['index.html', 'console.html', 'agency.html', 'watch.html'] },
  },
  server: {
    proxy: { '/openapi.json': backend, '/api': backend, '/manifest.webmanifest': backend, '/theme.css': backend },
    // The catalogs, and the samples that the agency console shows.
    fs: { allow: ['.', '../locales', '../clients/python/examples', '../docs/agencies'] },
  },
  test: {
    environment: 'jsdom',
    include: ['src/**/*.spec.ts'],
    // Each file gets its own window and modules, without the cost of a new worker.
    pool: 'vmThreads',
    maxWorkers: 1,
    // Libraries load faster from a bundle.
    deps: { optimizer: { client: { enabled: true, include: ['vue', 'vue-i18n', 'vue-router', 'pinia', '@vue/test-utils', '@vueuse/core', 'reka-ui', '@lucide/vue'] } } },
    restoreMocks: true,
    mockReset: true,
    // Only against a hang: compiling every message takes seconds on a busy machine.
    testTimeout: 60_000,
    fakeTimers: { toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date'] },
    setupFiles: ['./src/test-setup.ts'],
  },
})
