import js from '@eslint/js'
import ts from 'typescript-eslint'

export default [{ ignores: ['target', '.vitepress/.temp'] }, js.configs.recommended, ...ts.configs.strict]
