<script setup lang="ts">
import { Check, CircleUser } from '@lucide/vue'
import {
  DropdownMenuContent, DropdownMenuItem, DropdownMenuItemIndicator, DropdownMenuLabel, DropdownMenuPortal, DropdownMenuRadioGroup,
  DropdownMenuRadioItem, DropdownMenuRoot, DropdownMenuSeparator, DropdownMenuTrigger,
} from 'reka-ui'
import { useSessionStore } from '@/stores/session'
import { useApplication } from '../application'
import { useTheme } from '@/app/theme'

const session = useSessionStore()
const { choice } = useTheme()
const { links } = useApplication()
</script>

<template>
  <DropdownMenuRoot :modal="false">
    <DropdownMenuTrigger class="flex min-h-10 shrink-0 items-center gap-1.5 rounded-lg px-2 hover:bg-rail-soft">
      <CircleUser class="size-5" aria-hidden="true" />
      <span class="max-w-40 truncate max-sm:sr-only">{{ session.username }}</span>
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent align="end" :side-offset="4" class="menu">
        <DropdownMenuItem v-for="link in links()" :key="link.href" as="a" :href="link.href" class="menu-item">{{ $t(link.text) }}</DropdownMenuItem>
        <DropdownMenuSeparator class="my-1 h-px bg-line" />
        <DropdownMenuLabel class="px-3 py-1 text-sm text-muted">{{ $t('c.ui.theme.label') }}</DropdownMenuLabel>
        <DropdownMenuRadioGroup v-model="choice">
          <DropdownMenuRadioItem v-for="theme in ['auto', 'light', 'dark']" :key="theme" :value="theme" class="menu-item justify-between">
            {{ $t(`c.ui.theme.${theme}`) }}
            <DropdownMenuItemIndicator><Check class="size-4" aria-hidden="true" /></DropdownMenuItemIndicator>
          </DropdownMenuRadioItem>
        </DropdownMenuRadioGroup>
        <DropdownMenuSeparator class="my-1 h-px bg-line" />
        <DropdownMenuItem class="menu-item" @select="session.signOut()">{{ $t('account.signOut') }}</DropdownMenuItem>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
