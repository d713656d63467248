// The shop's texts for the consoles, which share some of its components. The shop itself downloads one language.
import en from '../../../locales/en/shop.json'
import zh from '../../../locales/zh/shop.json'
import { addTexts } from '.'
import { flatten } from './catalog'

export function addBundledTexts(): void {
  addTexts('en', flatten(en))
  addTexts('zh', flatten(zh))
}
