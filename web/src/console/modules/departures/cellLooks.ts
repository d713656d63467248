import { Check, Clock, Lock } from '@lucide/vue'
import type { Component } from 'vue'
import type { Cell } from './seatRows'

// The icons tell the states apart without colour.
export const cellLooks: Record<Cell['status'], { class: string; icon?: Component }> = {
  free: { class: '' },
  held: { class: 'border border-dashed border-warn bg-warn-soft text-warn', icon: Clock },
  sold: { class: 'border border-rail/50 bg-rail-soft text-rail-deep' },
  checked_in: { class: 'bg-rail text-white', icon: Check },
  blocked: { class: 'border border-line-strong bg-line text-ink', icon: Lock },
}
