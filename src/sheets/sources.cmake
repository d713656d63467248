set(CC cell_text.cc csv.cc pdf.cc tally.cc write_table.cc xlsx.cc)
set(H cell_text.h column_width.h formats.h table.h tally.h write_table.h)
set(PCH NONE) # the usual headers are compiled without Pango's -pthread
