namespace: Organizations
global: true
reason: "Resources are global and their ARNs have no region."
