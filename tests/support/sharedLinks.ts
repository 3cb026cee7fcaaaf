/** Playground runs that were once told or shown wrongly, by name. Each value is a link's fragment. */
export const SHARED_LINKS = {
  'backoff-postpones':
    '#/play?s=sandbox-retries&r=42&do=set:failureProbability=0.3@9000.001,set:failureProbability=0.55@9100.002,set:failureProbability=0.7@9200.003&t=41999.999&e=7',
  'slow-consumer': '#/play?s=sandbox-stream&r=43&do=slow:consumer-2;4@10000.001&t=44000&e=7',
  breaker:
    '#/play?s=sandbox-uneven&r=44&until=120000&do=set:brokenWorkers=2@9000.001,set:breakerFailures=2@25000,set:breakerTimeoutMs=3000@25000&t=51000&e=7',
  'claim-timeout':
    '#/play?s=sandbox-database&r=45&until=120000&do=crash:app-1@12750.001,restart:app-1@17000,set:claimTimeoutMs=4000@30000.001&t=55999.999&e=7',
  'two-workers':
    '#/play?s=sandbox-overload&r=46&do=set:workers=3@9000.001,set:workers=2@9100.002,set:retryBudget=0.1@24000&t=44000&e=7',
  'lossy-election':
    '#/play?s=sandbox-leader&r=47&t=48000&e=7&d=1.1bysotu5k.pdC7DsIwDAXQf_EcVWmgA1lZQWJgQwxpsSDqI1XsIKEq_47LQFmY6vHaOrLuBGlg3x0JbGm0jAJqoh8Z7GUCx_NiJ3GhdangFsACIYOC0UXXI2OUpEcid8dDIDrFULvad55fcvR0XUKwujBZfbXyo5kV2vZHk6dF26zQqmrhzNzBX4s4RLH2D2xaOocWB1ogjgnzNb8B',
  outbox: '#/play?s=sandbox-outbox&r=49&do=set:processingMs=1000@10000.001,crash:web-app@18300.001&t=30000&e=7',
  'many-workers':
    '#/play?s=sandbox-uneven&r=51&t=47066.094&e=7&d=1.15qcj6y9o.nZDBbsIwDIbfxeeuIk3T0B532G0S2ibtgDh4rTciQlMl6RBCffcZNEqlMQ7kGPv7bX8H6Nto7HOASmQzfgmE2psuQrU8AMZTQehcp7MiT6BxUEHtMawhgYj-i7gRds5vyD9IGJKR0YWQqRblLxOs211Bcv77xDo6D5W60JmUeZmqXJ1pZhLo0OOWInEvfHhCDnhCY3tPgavfaHti9I6UN7Ml1x-ZMUayikmSVmwgn4_X_ElqTOgw1uuFs6beX3LAEob42If9RI4UuixSUZwX4wNYzDHyllKp1FymMhP_LoHeG577gpEW5F-pdm1z1YwspVZpVsgbZtyG2vfTFhMty2w1rIYf',
  'late-session':
    '#/play?s=sandbox-exactly-once&r=52&t=4580.162&e=7&d=1.1l5mc1o9z.pZLBTsMwEET_Zc_BsuM4SfMHSCCQOCIObrIUU8cOtlOoqvw7SyXaXCoUeh3tPs3M7gFGl4y9j9CInHOeQWyDGRI0zwfQ6agrVbKiyjPoPDQQMUEGgw66x4SBlB5j1Bu88zE-Br_Wa2NN2tPQTtsRoeGsUFN2wq2qilVKXcT5AYNOxrtbRwIxaOvEklIuQH36sLVed-d9ePfrCGdEroqa8Vr8z42gxhaw_rYjRa6orctdd2jNDsOsXcAv3Sa7f3AtLiEFHKxpdcL4RPejgLNcKYw4Q8m6YIWQVzyAmNHKqmQ1_zXWBT_Q5Na47mjqY8T4w38NviehtQZduhHzZKtSMkq3pGbn05txG5hepm8',
  'late-autoscaling':
    '#/play?s=sandbox-overload&r=23&t=66000&e=7&d=1.0w48i2o4w.lc9BCsIwEAXQu_x1kKRFxOxdegJxEeIggdiGTFqQ0rs7UVCkdNFZ_hke8ycMXQnxzLCm0TIK7HNIBfYywZW6OEq809oo3HpYMBUoJJfdgwplSVLuPTGH7i7nCqOLA1Vvr2f1RcwbabYihz9EXhSk3YjUYj-k_dRcEdi7SKeR8nMhXOcX',
  'frozen-worker':
    '#/play?s=sandbox-uneven&r=28&do=set:arrivalRatePerSecond=3@8000.001,pause:worker-4@14000&t=38000&e=7',
  'frozen-outbox':
    '#/play?s=sandbox-outbox&r=30&t=44323.913&e=7&d=1.1xfpwtr8a.ndA_T8MwEAXw73JzZNlOTeKszEiojIjBSY5iNYmjs80fVfnuHFJpI0GWrnfv_YZ3gtiRnxM0zydw6SFCo0pZW6GNLaAP0MDsckQoIDk6IAfhI9ARCZbi0qgqK4VS9bkROVZwj9yIiZNs5Hbw8c1PB368uyEjH0NObfhcOVobpURZl9sOhQ5jZIfzF2knpVwplZZaGGU2FUfkubp3CR-RnrALU3_VpLBXrFS7OyOUVZuY73GcQ8Lp53EmEmVcGabWpdDyd9C_xhFxjnsc3Nftxr8Tt_gaCO_DOPoEy8vyDQ',
  'many-raft-faults':
    '#/play?s=sandbox-reads&r=31&t=3592.964&e=7&d=1.0gh15fgb2.jZJNasMwEIXvMmtX6M-K4jM00L3xQrHVVFSxgqSklJC7dwyOLWgN3Q3j9755o_EdrmN2_pCgUZTSClIf3SVD097B5KnNKOdEU13BEKCBZDNUcDHRnG22ETvRmuEQBovtm_FXO4my8RYe1cLgUhKx288MdGeXXRjRktxgUdG2SI43G18YNnvv7Jix7KoW-SlD1xU0KSRRQmwmOtuUzMm-hpTeYjiao_Muf6_5KJF1gVM7QbRWM66PJn2gNpt4QnIDHvdDbGHQe00448_5PnyV-mKPd9PngInkauZUcyLVc9qGWW6YBb4jE3Ir6uzmRViuqCJs99-Xn8t6Lacocyk2TlOBG0o4fi0CaKWJqpeFf13Lu_EThct1eHEbwRQjNXv-fNM8HPL3yt3jBw',
  'lossy-queue':
    '#/play?s=sandbox-retries&r=32&t=45467.547&e=7&d=1.0c1lhpv93.ldFNa8QgEAbg_-I5iB9Rk1x7baG0vZUeTDqkQrKmakKXJf-9NoXUwsoST-KMD_PqBc2nYIYHjxrKSFwF8p0zU0DN6wXpsBUoYwILVqB3ixrkIaACTdrpEQK4eOIguPNzcDpAf461RQ8zbOefM8TdWuyUIrLCjMmsNTnbgffm1Mf-neJMkD-FEckJlmWVVcZI6B7urfePzra6NYMJyWgEc5F4gpQcU5VPOOqvJ-jALHBn44MlUKLUVSkxq_nRbCrNxrmiDFc8P8tivPnN82JGsPPPtR0r4xcewT5Au9DC1r4j9D-iai4wJflcRya6iV2diKxv6zc',
} as const;
