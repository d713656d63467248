#include <algorithm>
#include <span>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "platform/render/page_pen.h"
#include "server/console/departures/crew_manifest.h"

namespace chepiao::api {
namespace {

constexpr auto kManifestMargin = 36.0;
constexpr auto kManifestWidth = kPageWidth - 2 * kManifestMargin;
constexpr auto kManifestBottom = kPageHeight - kManifestMargin;
constexpr auto kManifestRow = 14.0;
constexpr auto kManifestHeading = 22.0;
constexpr auto kManifestGap = 4.0;
constexpr auto kManifestText = text_style{.size = 8};
constexpr auto kManifestLabel = text_style{.size = 8, .grey = 0.4};
constexpr auto kSeatsPerRow = std::size_t{16};

struct manifest_column {
  char const* name;
  double share;  // of the width, relative to the other columns
};
using manifest_row = std::vector<std::string>;

class manifest_pages {
 public:
  manifest_pages(crew_manifest const& manifest, page_pen& pen) : m_{manifest}, pen_{pen} {}

  void draw() {
    begin_page();
    stops();
    for (auto first = m_.lines.begin(); first != m_.lines.end();) {
      auto const end = std::find_if(first, m_.lines.end(),
                                    [&](auto const& line) { return line.coach != first->coach; });
      coach({first, end});
      first = end;
    }
    for (auto const& each : m_.stops) {
      movements(each);
    }
  }

 private:
  void stops() {
    auto rows = std::vector<manifest_row>{};
    rows.reserve(m_.stops.size());
    for (auto const& s : m_.stops) {
      rows.push_back({s.station, s.arrives, s.departs, s.platform,
                      std::to_string(s.boarding.size()), std::to_string(s.leaving.size()),
                      std::to_string(s.on_board)});
    }
    table(m_.word("停站", "Stops"),
          {{m_.word("车站", "Station"), 3},
           {m_.word("到达", "Arrives"), 1},
           {m_.word("发车", "Departs"), 1},
           {m_.word("站台", "Platform"), 1},
           {m_.word("上车", "Boarding"), 1},
           {m_.word("下车", "Leaving"), 1},
           {m_.word("车上人数", "On board"), 1}},
          rows);
  }

  void coach(std::span<crew_manifest::line const> lines) {
    auto columns = std::vector<manifest_column>{
        {m_.word("席位", "Seat"), 40},        {m_.word("席别", "Class"), 60},
        {m_.word("上车站", "Boards at"), 78}, {m_.word("下车站", "Leaves at"), 78},
        {m_.word("订单号", "Reference"), 64}, {m_.word("票种", "Type"), 40},
        {m_.word("备注", "Remarks"), 62}};
    if (m_.has_names) {
      columns.insert(columns.begin() + 1, {m_.word("姓名", "Name"), 116});
      columns.insert(columns.begin() + 2, {m_.word("证件号码", "Document"), 84});
    }
    auto rows = std::vector<manifest_row>{};
    rows.reserve(lines.size());
    for (auto const& line : lines) {
      rows.push_back({line.seat, line.place_class, m_.stops[line.from].station,
                      m_.stops[line.to].station, line.reference, line.passenger_type, line.remark});
      if (m_.has_names) {
        rows.back().insert(rows.back().begin() + 1, {line.name, line.document});
      }
      if (!line.products.empty()) {
        rows.push_back({line.products});
      }
    }
    table(fmt::format("{} ({})", coach_name(lines.front().coach), lines.size()), columns, rows);
  }

  void movements(crew_manifest::stop const& stop) {
    auto rows = std::vector<manifest_row>{};
    add_seats(rows, m_.word("下车", "Leaving"), stop.leaving);
    add_seats(rows, m_.word("上车", "Boarding"), stop.boarding);
    table(stop.station + "  " + (stop.departs.empty() ? stop.arrives : stop.departs),
          {{"", 1}, {m_.is_one_unit ? "" : m_.coach_title(), 1}, {m_.word("席位", "Seats"), 8}},
          rows);
  }

  void add_seats(std::vector<manifest_row>& rows,
                 char const* label,
                 std::vector<std::size_t> const& lines) const {
    for (auto first = lines.begin(); first != lines.end();) {
      auto const& head = m_.lines[*first];
      auto const end = std::find_if(first, lines.end(), [&](std::size_t each) {
        auto const& line = m_.lines[each];
        return line.coach != head.coach || (head.coach.empty() && line.seat != head.seat);
      });
      if (head.coach.empty()) {
        rows.push_back({label, "", fmt::format("{} × {}", head.seat, end - first)});
      }
      for (auto at = first; !head.coach.empty() && at != end; ++at) {
        if (static_cast<std::size_t>(at - first) % kSeatsPerRow == 0) {
          rows.push_back({label, m_.is_one_unit ? "" : head.coach, m_.lines[*at].seat});
        } else {
          rows.back().back() += ",  " + m_.lines[*at].seat;
        }
      }
      first = end;
    }
  }

  std::string coach_name(std::string const& number) const {
    if (number.empty()) {
      return m_.word("无席位", "Without a seat");
    }
    if (m_.is_one_unit) {
      return m_.word("乘客", "Passengers");
    }
    if (m_.mode != transport_mode::rail) {
      return fmt::format("{} {}", m_.coach_title(), number);
    }
    return m_.language == sheets::language::zh ? number + " 车" : "Coach " + number;
  }

  // The heading and the names of the columns are repeated on each page.
  void table(std::string const& heading,
             std::vector<manifest_column> const& columns,
             std::vector<manifest_row> const& rows) {
    auto names = manifest_row{};
    names.reserve(columns.size());
    for (auto const& each : columns) {
      names.emplace_back(each.name);
    }
    for (auto const& each : rows) {
      auto const is_first = &each == rows.data();
      auto const has_note = &each != &rows.back() && (&each + 1)->size() == 1;
      auto const height = has_note ? 2 * kManifestRow : kManifestRow;
      auto const needed = is_first ? kManifestHeading + 4 * kManifestRow : height;
      auto const is_page_full = y_ + needed > kManifestBottom;
      if (is_page_full) {
        pen_.next_page();
        begin_page();
      }
      if (is_first || is_page_full) {
        pen_.text(kManifestMargin, y_ + 6, heading, {.size = 10, .bold = true}, kManifestWidth);
        y_ += kManifestHeading;
        row(columns, names, kManifestLabel);
        pen_.line(kManifestMargin, y_ - 1, kManifestWidth);
      }
      row(columns, each, kManifestText);
    }
    y_ += rows.empty() ? 0 : kManifestGap;
  }

  // Long text is set smaller and never cut, because the crew compares names with documents.
  void row(std::vector<manifest_column> const& columns,
           manifest_row const& cells,
           text_style style) {
    if (cells.size() == 1) {  // a note on the row above
      constexpr auto kIndent = 24.0;
      pen_.text(kManifestMargin + kIndent, y_ - 2,
                pen_.fit(cells.front(), {.size = style.size, .bold = true},
                         {kManifestWidth - kIndent, kManifestRow}));
      y_ += kManifestRow;
      return;
    }
    auto shares = 0.0;
    for (auto const& each : columns) {
      shares += each.share;
    }
    auto x = kManifestMargin;
    for (auto i = std::size_t{0}; i < columns.size(); ++i) {
      auto const width = kManifestWidth * columns[i].share / shares;
      if (!cells[i].empty()) {
        pen_.text(x, y_, pen_.fit(cells[i], style, {width - kManifestGap, kManifestRow}));
      }
      x += width;
    }
    y_ += kManifestRow;
  }

  void begin_page() {
    ++page_;
    pen_.text(kManifestMargin, kManifestMargin - 8, m_.title, {.size = 14, .bold = true},
              kManifestWidth - 60);
    pen_.text(kManifestMargin, kManifestMargin + 14, m_.subtitle, kManifestLabel, kManifestWidth);
    pen_.text_before(kPageWidth - kManifestMargin, kManifestMargin - 2,
                     m_.language == sheets::language::zh ? fmt::format("第 {} 页", page_)
                                                         : fmt::format("Page {}", page_),
                     kManifestLabel);
    y_ = kManifestMargin + 30;
  }

  crew_manifest const& m_;
  page_pen& pen_;
  double y_ = 0;
  int page_ = 0;
};

}  // namespace

std::string manifest_pdf(crew_manifest const& manifest) {
  return pdf_drawn(manifest.title, [&](page_pen& pen) { manifest_pages{manifest, pen}.draw(); });
}

}  // namespace chepiao::api
