# Alerting rules for Prometheus: rule_files: [alerts.yaml]. What to do for each is in docs/operations/monitoring.md.
# Applications may have elections of one name: they are told apart by the labels cluster, namespace and job of their targets.
groups:
  - name: failover
    rules:
      # Also where no member is left that could say so: whatever led within the last day should be led now.
      - alert: NobodyLeads
        expr: |
          max by (failover_election) (
            count by (cluster, namespace, job, failover_election) (last_over_time(failover_leadership_held[1d]))
            unless
            sum by (cluster, namespace, job, failover_election) (failover_leadership_held) > 0
          )
        for: 15s
        labels: { severity: page }
        annotations: { summary: "Nobody leads {{ $labels.failover_election }}." }
      # A request may wait for days, and its counter rises only once.
      - alert: PromotionWaits
        expr: |
          max by (failover_election) (
            sum by (cluster, namespace, job, failover_election) (increase(failover_requests_total[7d])) > 0
            unless
            sum by (cluster, namespace, job, failover_election) (failover_leadership_held) > 0
          )
        for: 15s
        labels: { severity: page }
        annotations: { summary: "A promotion in {{ $labels.failover_election }} waits for approval." }
      - alert: MemberCannotAct
        expr: failover_lease_remaining_seconds <= 0
        for: 30s
        labels: { severity: page }
        annotations: { summary: "{{ $labels.instance }} has reached no majority for 30 s." }
      - alert: LeadersChange
        expr: max by (cluster, namespace, job) (sum by (cluster, namespace, job, instance) (increase(failover_promotions_total[10m]))) > 5
        labels: { severity: ticket }
        annotations: { summary: "{{ $value | humanize }} promotions in 10 minutes." }
      - alert: ServiceIsStuck
        expr: failover_service_stuck > 0
        for: 1m
        labels: { severity: page }
        annotations: { summary: "A leader service of {{ $labels.failover_election }} does not stop on {{ $labels.instance }}." }
      - alert: CertificateEnds
        expr: failover_certificate_remaining_seconds < 0.1 * failover_certificate_lifetime_seconds
        labels: { severity: ticket }
        annotations: { summary: "The certificate of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}." }
      - alert: AlertsFail
        expr: increase(failover_alerts_total{failover_alert_result="failed"}[10m]) > 0
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.instance }} cannot tell its {{ $labels.failover_receiver }} that nobody leads." }
