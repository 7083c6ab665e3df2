version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      # Packages in each of these groups must have the same version.
      prisma:
        patterns: [prisma, '@prisma/*']
      better-auth:
        patterns: [better-auth, '@better-auth/*']
      react:
        patterns: [react, react-dom]
      others:
        update-types: [minor, patch]
        # These need a manual review: see docs/develop/release.md.
        exclude-patterns: [next, ssh2]
    ignore:
      # Follows the Node.js version that the launcher pins.
      - dependency-name: '@types/node'
        update-types: ['version-update:semver-major']
      # Tests and docs tools use the JavaScript compiler API.
      - dependency-name: typescript
        update-types: ['version-update:semver-major']

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']
