services: {base: {environment: {FROM_BASE: base}}}
