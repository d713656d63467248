<script setup lang="ts">
// A button that opens a menu of actions. With `compact` it is an icon, and `label` is its accessible name.
import { ChevronDown, Ellipsis } from '@lucide/vue'
import { DropdownMenuContent, DropdownMenuItem, DropdownMenuPortal, DropdownMenuRoot, DropdownMenuTrigger } from 'reka-ui'
import UiButton from '@/ui/UiButton.vue'

export interface MenuAction {
  text: string
  run: () => unknown
  danger?: boolean
  disabled?: boolean
}

defineProps<{ label: string; actions: (MenuAction | false | undefined)[]; compact?: boolean; pending?: boolean }>()
</script>

<template>
  <DropdownMenuRoot v-if="actions.some(Boolean)" :modal="false">
    <DropdownMenuTrigger v-if="compact" :aria-label="label" class="inline-grid size-8 place-items-center rounded-md align-middle hover:bg-rail-soft">
      <Ellipsis class="size-5" aria-hidden="true" />
    </DropdownMenuTrigger>
    <DropdownMenuTrigger v-else as-child>
      <UiButton :pending="pending">{{ label }}<ChevronDown class="size-4" aria-hidden="true" /></UiButton>
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent align="end" :side-offset="4" class="menu">
        <template v-for="(action, index) in actions" :key="index">
          <DropdownMenuItem v-if="action" :disabled="action.disabled" class="menu-item" :class="{ 'text-danger': action.danger }" @select="action.run()">
            {{ action.text }}
          </DropdownMenuItem>
        </template>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
