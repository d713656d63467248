// ESLint's recommended rules for the web application and the Node scripts.
import js from '@eslint/js'
import { defineConfig } from 'eslint/config'
import vue from 'eslint-plugin-vue'
import globals from 'globals'
import typescript from 'typescript-eslint'

export default defineConfig(
  js.configs.recommended,
  { files: ['**/*.{ts,vue}'], extends: [typescript.configs.recommended] },
  {
    files: ['**/*.vue'],
    extends: [vue.configs['flat/essential']],
    languageOptions: { parserOptions: { parser: typescript.parser } },
  },
  { files: ['**/*.{js,mjs}'], languageOptions: { globals: globals.node } },
  { files: ['web/**', 'src/**'], languageOptions: { globals: globals.browser } },
)
