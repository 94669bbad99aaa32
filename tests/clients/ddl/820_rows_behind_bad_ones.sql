-- Where errors are allowed a bad row goes whole, and takes no others with it.
SELECT * FROM format(TSV, 'a UInt8, b String', 'x\tline one\\\n7\ttail\n2\tok\n') SETTINGS input_format_allow_errors_num=1;
SELECT * FROM format(TSKV, 'a UInt8, b String', 'a=x\tb=line one\\\nb=tail\na=2\tb=ok\n') SETTINGS input_format_allow_errors_num=1;
SELECT count() FROM format(CSV,'id UInt32, s String',concat('1,a\n"2,b\n',repeat('3,c\n',200000))) SETTINGS input_format_allow_errors_num=1;
