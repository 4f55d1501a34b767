import CoreMetrics
import NIOConcurrencyHelpers

/// The node's metrics: a swift-metrics backend that renders Prometheus's text format.
///
/// Recording costs an atomic addition or one lock that threads rarely share; names, help texts and buckets come from
/// ``MetricCatalog``. A family holds at most ``seriesLimit`` sets of labels; what exceeds it is counted in
/// `flux_metrics_refused_series_total` and otherwise dropped, so that no label can eat the memory.
public final class MetricsRegistry: MetricsFactory {
    /// The most sets of labels of one name.
    public static let seriesLimit = 1_000

    /// Labels in the order of their names, so that equal sets are equal.
    private struct Labels: Hashable, Comparable {
        let names: [String]
        let values: [String]

        init(_ dimensions: [(String, String)]) {
            let sorted = dimensions.sorted { $0.0 < $1.0 }
            names = sorted.map(\.0)
            values = sorted.map(\.1)
        }

        /// Sanitized only here, because every HTTP request looks two series up.
        var pairs: [(String, String)] { Array(zip(names.map(PrometheusText.sanitized), values)) }

        static func < (left: Self, right: Self) -> Bool {
            left.values.lexicographicallyPrecedes(right.values)
        }
    }

    private struct Family {
        let definition: MetricDefinition
        var series: [Labels: any AnyObject & Sendable] = [:]
    }

    private struct State {
        var families: [String: Family] = [:]
        var collectors: [@Sendable (inout PrometheusText) -> Void] = []
        var refused = 0.0
    }

    private let state = NIOLockedValueBox(State())

    /// An empty registry.
    public init() {}

    /// Adds a source that is asked at every scrape. It must not block.
    public func addCollector(_ collect: @escaping @Sendable (inout PrometheusText) -> Void) {
        state.withLockedValue { $0.collectors.append(collect) }
    }

    /// Everything, families in the order of their names.
    public func render() -> String {
        let (families, collectors, refused) = state.withLockedValue { ($0.families, $0.collectors, $0.refused) }
        var text = PrometheusText()
        for (_, family) in families.sorted(by: { $0.key < $1.key }) where !family.series.isEmpty {
            text.begin(family.definition)
            for (labels, series) in family.series.sorted(by: { $0.key < $1.key }) {
                let name = family.definition.name
                switch series {
                case let counter as CounterSeries: text.sample(name, labels: labels.pairs, counter.value)
                case let number as NumberSeries: text.sample(name, labels: labels.pairs, number.value)
                case let histogram as HistogramSeries:
                    text.histogram(name, labels: labels.pairs, bounds: histogram.bounds, histogram.snapshot())
                default: break
                }
            }
        }
        text.single(MetricCatalog.refusedSeries, refused)
        for collect in collectors {
            collect(&text)
        }
        return text.text
    }

    /// The series of a name and labels, made at first use. A name keeps the kind of its first use; another kind, or
    /// one set of labels too many, gets nil.
    private func series<Series: AnyObject & Sendable>(
        _ label: String, _ kind: MetricDefinition.Kind, _ dimensions: [(String, String)],
        make: (MetricDefinition) -> Series
    ) -> Series? {
        let definition = MetricCatalog.definition(of: label, kind: kind)
        let labels = Labels(dimensions)
        return state.withLockedValue { state in
            var family = state.families[definition.name] ?? Family(definition: definition)
            let isSameKind = family.definition.kind == definition.kind
            if isSameKind, let known = family.series[labels] { return known as? Series }
            guard isSameKind, family.series.count < Self.seriesLimit else {
                state.refused += 1
                return nil
            }
            let made = make(definition)
            family.series[labels] = made
            state.families[definition.name] = family
            return made
        }
    }

    private func destroy(_ handler: AnyObject) {
        state.withLockedValue { state in
            state.families = state.families.mapValues { family in
                var kept = family
                kept.series = family.series.filter { $0.value !== handler }
                return kept
            }
        }
    }

    // MARK: MetricsFactory

    public func makeCounter(label: String, dimensions: [(String, String)]) -> any CounterHandler {
        series(label, .counter, dimensions) { _ in CounterSeries() } as CounterSeries? ?? NOOPMetricsHandler.instance
    }

    public func makeFloatingPointCounter(
        label: String, dimensions: [(String, String)]
    ) -> any FloatingPointCounterHandler {
        number(label, .counter, dimensions) ?? NOOPMetricsHandler.instance
    }

    public func makeMeter(label: String, dimensions: [(String, String)]) -> any MeterHandler {
        number(label, .gauge, dimensions) ?? NOOPMetricsHandler.instance
    }

    public func makeRecorder(label: String, dimensions: [(String, String)], aggregate: Bool) -> any RecorderHandler {
        if aggregate {
            return histogram(label, dimensions) ?? NOOPMetricsHandler.instance
        }
        return number(label, .gauge, dimensions) ?? NOOPMetricsHandler.instance
    }

    public func makeTimer(label: String, dimensions: [(String, String)]) -> any TimerHandler {
        histogram(label, dimensions) ?? NOOPMetricsHandler.instance
    }

    public func destroyCounter(_ handler: any CounterHandler) { destroy(handler) }
    public func destroyFloatingPointCounter(_ handler: any FloatingPointCounterHandler) { destroy(handler) }
    public func destroyMeter(_ handler: any MeterHandler) { destroy(handler) }
    public func destroyRecorder(_ handler: any RecorderHandler) { destroy(handler) }
    public func destroyTimer(_ handler: any TimerHandler) { destroy(handler) }

    private func number(
        _ label: String, _ kind: MetricDefinition.Kind, _ dimensions: [(String, String)]
    ) -> NumberSeries? {
        series(label, kind, dimensions) { _ in NumberSeries() }
    }

    private func histogram(_ label: String, _ dimensions: [(String, String)]) -> HistogramSeries? {
        series(label, .histogram, dimensions) { HistogramSeries(bounds: $0.buckets) }
    }
}
