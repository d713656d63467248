#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <stdexcept>
#include <string>

#include <xlsxwriter.h>

#include "platform/render/cell_text.h"
#include "platform/render/column_width.h"
#include "platform/render/formats.h"

namespace chepiao::sheets {
namespace {

// Numbers in a spreadsheet are doubles, written with 16 digits and shown with at most 15. Whole
// numbers below 10^15 and powers of ten are exact doubles, so their quotient is the double nearest
// to the amount; no other amount of 15 digits has the same one. Larger amounts are written as text.
constexpr auto kExactBelow = std::int64_t{1'000'000'000'000'000};
constexpr auto kPowers = std::to_array<std::int64_t>(
    {1, 10, 100, 1'000, 10'000, 100'000, 1'000'000, 10'000'000, 100'000'000});
static_assert(kPowers.size() == kDecimalsMax + 3);  // percents are hundredths

void must(lxw_error done) {
  if (done != LXW_NO_ERROR) {
    throw std::runtime_error{std::string{"a spreadsheet cannot be written: "} + lxw_strerror(done)};
  }
}

std::string number_shape(column const& c) {
  auto out = std::string{"0"};
  out += c.decimals > 0 ? "." + std::string(c.decimals, '0') : "";
  return out + (c.is == kind::percent ? "%" : "");
}

class page {
 public:
  page(table const& t, std::filesystem::path const& file)
      : of_{t},
        folder_{file.parent_path().empty() ? "." : file.parent_path().string()},
        book_{begin(file)},
        sheet_{workbook_add_worksheet(book_.get(), "1")} {
    if (sheet_ == nullptr) {
      throw std::runtime_error{"a spreadsheet cannot be written"};
    }
    auto properties = lxw_doc_properties{};
    properties.created = std::chrono::floor<seconds>(t.made_at).time_since_epoch().count();
    must(workbook_set_properties(book_.get(), &properties));
    bold_ = workbook_add_format(book_.get());
    format_set_bold(bold_);
    for (auto const& each : t.columns) {
      plain_.push_back(shape_of(each, false));
      strong_.push_back(shape_of(each, true));
    }
  }

  void add_head() {
    for (auto i = lxw_col_t{0}; i < of_.columns.size(); ++i) {
      must(worksheet_set_column(sheet_, i, i, width_of(of_.columns[i]), nullptr));
    }
    add_line(of_.title, bold_);
    add_line(period_line(of_), nullptr);
    for (auto i = lxw_col_t{0}; i < of_.columns.size(); ++i) {
      add_text(i, of_.columns[i].name, bold_);
    }
    ++line_;
    worksheet_freeze_panes(sheet_, line_, 0);
    must(worksheet_repeat_rows(sheet_, line_ - 1, line_ - 1));
    worksheet_set_landscape(sheet_);
    worksheet_fit_to_pages(sheet_, 1, 0);
  }

  void add(row const& cells, bool is_strong) {
    for (auto i = lxw_col_t{0}; i < cells.size(); ++i) {
      add_cell(i, cells[i], (is_strong ? strong_ : plain_)[i]);
    }
    ++line_;
  }

  void finish() { must(workbook_close(book_.release())); }

 private:
  struct give_up {
    void operator()(lxw_workbook* book) const { workbook_close(book); }
  };

  lxw_workbook* begin(std::filesystem::path const& file) {
    // Rows go to a file beside the finished one, not to memory.
    auto options = lxw_workbook_options{};  // its members differ between versions
    options.constant_memory = LXW_TRUE;
    options.tmpdir = folder_.data();
    auto* const out = workbook_new_opt(file.c_str(), &options);
    if (out == nullptr) {
      throw std::runtime_error{"a spreadsheet cannot be written"};
    }
    return out;
  }

  lxw_format* shape_of(column const& c, bool is_strong) {
    auto* const out = workbook_add_format(book_.get());
    if (is_strong) {
      format_set_bold(out);
    }
    if (c.is == kind::time) {
      format_set_num_format(out, "yyyy-mm-dd hh:mm:ss");
    } else if (c.is != kind::text) {
      format_set_num_format(out, number_shape(c).c_str());
      format_set_align(out, LXW_ALIGN_RIGHT);  // those that are text, too
    }
    return out;
  }

  void add_line(std::string const& text, lxw_format* how) {
    add_text(0, text, how);
    ++line_;
  }

  void add_text(lxw_col_t at, std::string const& text, lxw_format* how) {
    must(worksheet_write_string(sheet_, line_, at, harmless(text_of(text, {}, {})).c_str(), how));
  }

  void add_cell(lxw_col_t at, cell const& what, lxw_format* how) {
    if (auto const* text = std::get_if<std::string>(&what)) {
      add_text(at, *text, how);
    } else if (auto const* number = std::get_if<std::int64_t>(&what)) {
      add_number(at, *number, how);
    } else if (auto const* time = std::get_if<instant>(&what)) {
      auto const local = std::chrono::floor<seconds>(*time).time_since_epoch() + of_.utc_offset;
      must(worksheet_write_unixtime(sheet_, line_, at, local.count(), how));
    }
  }

  void add_number(lxw_col_t at, std::int64_t number, lxw_format* how) {
    auto const& in = of_.columns[at];
    if (number <= -kExactBelow || number >= kExactBelow) {
      must(worksheet_write_string(sheet_, line_, at, text_of(number, in, {}).c_str(), how));
      return;
    }
    auto const behind = std::size_t{in.decimals} + (in.is == kind::percent ? 2 : 0);
    must(worksheet_write_number(
        sheet_, line_, at, static_cast<double>(number) / static_cast<double>(kPowers.at(behind)),
        how));
  }

  table const& of_;
  std::string folder_;
  std::unique_ptr<lxw_workbook, give_up> book_;
  lxw_worksheet* sheet_;  // it and the shapes belong to the book
  lxw_format* bold_ = nullptr;
  std::vector<lxw_format*> plain_;
  std::vector<lxw_format*> strong_;
  lxw_row_t line_ = 0;
};

}  // namespace

void write_xlsx(table const& t, tally& rows, std::filesystem::path const& file) {
  auto out = page{t, file};
  out.add_head();
  while (auto const* const cells = rows.next()) {
    out.add(*cells, false);
  }
  if (rows.has_sums()) {
    out.add(rows.sums(), true);
  }
  out.finish();
}

}  // namespace chepiao::sheets
